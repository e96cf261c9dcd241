// Adapts pages that are written for GitHub to the site.
import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { env } from 'node:process';

/** @typedef {import('vitepress').MarkdownRenderer} Markdown */

/**
 * Returns the anchor that GitHub gives a heading.
 * @param {string} heading
 */
export function anchorOf(heading) {
  return heading.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-');
}

/**
 * Returns a page's path on the site. A README is the index of its folder, except in the root, which has the start page.
 * @param {string} page its path in the repository
 */
export function sitePathOf(page) {
  return posix.normalize(page).replace(/^README\.md$/, 'overview.md').replace(/README\.md$/, 'index.md');
}

/**
 * Points each relative link at a page of the site, at a file that the site serves, or else at the repository.
 * @param {Markdown} markdown
 */
export function rewriteLinks(markdown) {
  markdown.core.ruler.push('rewrite-links', ({ tokens, env: { relativePath } }) => {
    for (const link of tokens.flatMap((token) => token.children ?? [])) {
      const href = link.attrGet('href');
      if (href && !/^(\w+:|#|\/)/.test(href)) {
        link.attrs = Object.entries(attributesOfLink(relativePath, href));
      }
    }
  });
}

/**
 * @param {string} page the path of the page that has the link
 * @param {string} href a relative address
 * @returns {Record<string, string>}
 */
function attributesOfLink(page, href) {
  const [path, anchor = ''] = href.split(/(?=#)/);
  const file = posix.join(posix.dirname(page), path);
  if (!existsSync(`${env.SITE_CHECKOUT}/${file}`)) {
    throw new Error(`${page} has a dead link: ${href}`);
  }
  if (!existsSync(`pages/${file}`)) {
    return { href: `${env.SITE_REPOSITORY}/blob/main/${file}${anchor}` };
  }
  // A target keeps the site's router from treating a file as a page.
  return file.endsWith('.md') ? { href: `/${sitePathOf(file)}${anchor}` } : { href: env.SITE_BASE + file, target: '_self' };
}

/**
 * Passes each Mermaid block to the theme's component that draws it.
 * @param {Markdown} markdown
 */
export function renderDiagrams(markdown) {
  markdown.core.ruler.push('render-diagrams', ({ tokens }) => {
    for (const block of tokens.filter((token) => token.type === 'fence' && token.info === 'mermaid')) {
      block.type = 'html_block';
      block.content = `<MermaidDiagram source="${markdown.utils.escapeHtml(block.content)}" />`;
    }
  });
}
