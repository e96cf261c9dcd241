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
          searchOptions: {
            // Every page is about jobs, so the other words of a search decide.
            boostTerm: (term) => (/^jobs?$/.test(term) ? 0.1 : 1),
            // Lists of pages, past releases and internals mention everything, so they come after the pages that explain it.
            boostDocument: (address) => (/\/(changelog|architecture|contributing|decisions|docs\/#)/i.test(address) ? 0.3 : 1),
          },
        },
      },
    },
  },
});
