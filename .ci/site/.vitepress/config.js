// Configures the site. .ci/build-site copies the manual into pages/, and sets the variables SITE_*.
import { readdirSync, readFileSync } from 'node:fs';
import { env } from 'node:process';
import { defineConfig } from 'vitepress';
import { anchorOf, renderDiagrams, rewriteLinks, sitePathOf } from './markdown.js';

/**
 * Turns each section of the table of contents into a group of the sidebar.
 * @returns {import('vitepress').DefaultTheme.SidebarItem[]}
 */
function sidebarOfUsers() {
  const sections = readFileSync('pages/docs/README.md', 'utf8').split(/^## /m).slice(1);
  return sections.map((section, index) => ({
    text: section.split('\n')[0],
    collapsed: index > 0,
    items: [...section.matchAll(/\[([^\]]+)\]\(([^)#]+\.md)\)/g)].map(([, text, page]) => ({
      text: text.replaceAll('`', ''),
      link: `/${sitePathOf(`docs/${page}`)}`,
    })),
  }));
}

/** @param {string} folder */
function pagesIn(folder) {
  return readdirSync(`pages/${folder}`).sort().map((file) => `${folder}/${file}`);
}

/**
 * Links to a page by its title.
 * @param {string} page
 */
function itemOf(page) {
  return { text: readFileSync(`pages/${page}`, 'utf8').split('\n')[0].replace(/^# /, ''), link: `/${sitePathOf(page)}` };
}

/**
 * Gives the contributors' pages a sidebar of their own. A page gets that of the first path that matches it.
 * @returns {import('vitepress').DefaultTheme.SidebarMulti}
 */
function sidebars() {
  const contributors = [
    { text: 'Contribute', items: ['CONTRIBUTING.md', 'docs/architecture.md', ...pagesIn('docs/contributing')].map(itemOf) },
    { text: 'Decisions', items: pagesIn('docs/decisions').map(itemOf) },
  ];
  return {
    '/CONTRIBUTING': contributors,
    '/docs/architecture': contributors,
    '/docs/contributing/': contributors,
    '/docs/decisions/': contributors,
    '/': sidebarOfUsers(),
  };
}

export default defineConfig({
  title: 'Workhorse',
  description: 'Durable background jobs for Spring Boot in PostgreSQL',
  base: env.SITE_BASE,
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  srcDir: 'pages',
  srcExclude: ['public/**'],
  rewrites: sitePathOf,
  ignoreDeadLinks: 'localhostLinks',
  markdown: {
    anchor: { slugify: anchorOf },
    // Braces are text, as in /jobs/{id}.
    attrs: { disable: true },
    config: (markdown) => markdown.use(rewriteLinks).use(renderDiagrams),
  },
  // The search index and Mermaid are large, but load only when they are needed.
  vite: { build: { chunkSizeWarningLimit: 2000 } },
  themeConfig: {
    nav: [
      { text: 'Guide', link: '/docs/getting-started' },
      { text: 'All pages', link: '/docs/' },
      { text: 'Javadoc', link: '/api/index.html', target: '_self' },
      { text: 'Contribute', link: '/CONTRIBUTING' },
      { text: env.SITE_VERSION ?? 'Changelog', link: '/CHANGELOG' },
    ],
    sidebar: sidebars(),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: {
          // A version such as 0.8.0 is one word. Its single digits would match every table of figures.
          options: { tokenize: (text) => text.match(/\d+(?:\.\d+)+|[^\s\p{P}]+/gu) ?? [] },
          searchOptions: {
            // 0.7.0 is not a misspelling of 0.8.0.
            fuzzy: (term) => (/^\d/.test(term) ? false : 0.2),
            // "I" and "a" start too many words, so a short word is completed only while it is being typed.
            prefix: (term, index, terms) => term.length > 2 || index === terms.length - 1,
            // Every page is about jobs, and most questions start alike, so the other words of a search decide.
            boostTerm: (term) => (/^(jobs?|how|do|i|a|my|the)$/.test(term) ? 0.1 : 1),
            // Lists of pages, past releases, measurements and internals mention everything, so they come after the pages that explain it.
            boostDocument: (address) => (/\/(changelog|benchmarks|architecture|contributing|decisions|docs\/#)/i.test(address) ? 0.3 : 1),
          },
        },
      },
    },
  },
});
