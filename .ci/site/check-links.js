// Fails if a page in the given folder links to a missing file or anchor, or loads something from another host.
// VitePress itself checks neither anchors nor the navigation. The pages of the Javadoc are left to javadoc.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { argv, env, exit } from 'node:process';

const folder = argv[2];
const root = new URL(env.SITE_BASE ?? '/', 'https://site.invalid');

/**
 * Returns what is wrong with an address, or null.
 * @param {string} element the name of the element that has the address
 * @param {URL} address
 */
function faultOf(element, address) {
  if (address.origin !== root.origin) {
    return (element === 'a' || address.protocol === 'data:') ? null : 'loads from another host';
  }
  const file = join(folder, decodeURIComponent(address.pathname.replace(/\/$/, '/index.html').slice(root.pathname.length)));
  if (!address.pathname.startsWith(root.pathname) || !existsSync(file)) {
    return 'has a dead link';
  }
  const anchor = decodeURIComponent(address.hash.slice(1));
  return (anchor && !readFileSync(file, 'utf8').includes(` id="${anchor}"`)) ? 'has a dead anchor' : null;
}

/** @param {string} page */
function faultsOfPage(page) {
  const references = readFileSync(join(folder, page), 'utf8').matchAll(/<(\w+)[^<>]*? (?:href|src|srcset)="([^"]*)"/g);
  return [...references].flatMap(([, element, address]) => {
    const fault = faultOf(element, new URL(address, new URL(page, root)));
    return fault ? [`${page} ${fault}: ${address}`] : [];
  });
}

const pages = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.html') && !file.startsWith('api/'));
const faults = pages.flatMap(faultsOfPage);
if (faults.length > 0) {
  console.error(faults.join('\n'));
  exit(1);
}
console.log(`Checked the links of ${pages.length} pages.`);
