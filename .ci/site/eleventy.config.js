// The site has the folders of the checkout, and only relative links, so it can be served under any path.
import {execFileSync} from 'node:child_process';
import {existsSync, readFileSync} from 'node:fs';
import {posix as path} from 'node:path';
import Slugger from 'github-slugger';
import hljs from 'highlight.js';
import MarkdownIt from 'markdown-it';

/** @import {Token} from 'markdown-it' */

const OUTPUT = 'target/manual';
const INDEX = 'docs/README.md';
const IMAGE = /\.(png|svg)$/;
const EXTERNAL = /^[a-z]+:/;

const markdown = new MarkdownIt({html: true, highlight});
const {escapeHtml} = markdown.utils;

/** @param {string} file */
const read = (file) => readFileSync(file, 'utf8');

/** @param {string} pathspec */
function filesInGit(pathspec) {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', pathspec];
  return execFileSync('git', list, {encoding: 'utf8'}).split('\0').filter(existsSync);
}

/**
 * Returns the address in the site for a path in the checkout. It keeps a relative path relative.
 * @param {string} file
 */
function address(file) {
  if (file === '' || IMAGE.test(file)) return file;
  return `${file.replace(/(^|\/)README\.md$/, '$1index').replace(/(\.md|\/)$/, '')}.html`;
}

/** @param {string} code @param {string} language @returns {string} */
function highlight(code, language) {
  return hljs.getLanguage(language) ? hljs.highlight(code, {language}).value : escapeHtml(code);
}

/** @param {Token[]} tokens */
const textOf = (tokens) => tokens.map((token) => token.content).join('');

/** @param {Token} link */
const hrefOf = (link) => String(link.attrGet('href'));

/**
 * Returns the links to files of the checkout.
 * @param {Token[]} blocks
 */
function localLinks(blocks) {
  return blocks
    .flatMap((block) => block.children ?? [])
    .filter((token) => token.type === 'link_open' && !EXTERNAL.test(hrefOf(token)));
}

/**
 * Gives the headings the anchors that GitHub gives them, and points the links to the site's addresses.
 * @param {{tokens: Token[]}} page
 */
function addAnchorsAndAddresses({tokens}) {
  const slugger = new Slugger();
  tokens.forEach((token, i) => {
    if (token.type === 'heading_open') token.attrSet('id', slugger.slug(textOf(tokens[i + 1].children ?? [])));
  });
  for (const link of localLinks(tokens)) link.attrSet('href', hrefOf(link).replace(/^[^#]*/, address));
}

/**
 * Hides comments, and shows all else that looks like HTML as text, such as `<T>`.
 * @param {Token[]} tokens @param {number} i
 */
function showAsText(tokens, i) {
  return escapeHtml(tokens[i].content.replace(/<!--.*?-->/gs, ''));
}

/** Returns a group for each heading of the index, with the links in the first column of the tables below it. */
function navigation() {
  /** @type {{title: string, links: {title: string, url: string}[]}[]} */
  const groups = [];
  const tokens = markdown.parse(read(INDEX), {});
  tokens.forEach(({children}, i) => {
    if (!children) return;
    if (tokens[i - 1].type === 'heading_open') groups.push({title: textOf(children), links: []});
    if (tokens[i - 2]?.type !== 'tr_open') return;
    children.forEach((token, start) => {
      if (token.type !== 'link_open') return;
      const end = children.findIndex((later, j) => j > start && later.type === 'link_close');
      const url = path.join(path.dirname(INDEX), hrefOf(token));
      groups.at(-1)?.links.push({title: textOf(children.slice(start, end)), url});
    });
  });
  return groups.filter((group) => group.links.length > 0);
}

/** Returns the source files and folders to which the pages link. The site shows them itself, and so needs no Git host. */
function linkedSources() {
  const targets = filesInGit('*.md').flatMap((page) =>
    localLinks(new MarkdownIt().parse(read(page), {}))
      .map((link) => hrefOf(link).split('#')[0])
      .filter((file) => file !== '' && !file.endsWith('.md') && !IMAGE.test(file))
      .map((file) => path.join(path.dirname(page), file).replace(/\/$/, '')),
  );
  return [...new Set(targets)].filter((target) => filesInGit(target).length > 0);
}

/** @param {string} source a file or a folder */
function sourcePage(source) {
  const files = filesInGit(source);
  const [intro, code] = files.includes(source)
    ? ['This is the file', highlight(read(source), path.extname(source).slice(1))]
    : ['These are the files in', escapeHtml(files.map((file) => path.relative(source, file)).join('\n'))];
  return `<h1>${escapeHtml(path.basename(source))}</h1>
    <p>${intro} <code>${escapeHtml(source)}</code> of Revtree's sources.</p>
    <pre><code>${code}</code></pre>`;
}

/**
 * Fails if a link or an image of the finished site leads to a missing file or anchor.
 * @param {{results: {inputPath: string, outputPath: string, content: string}[]}} build
 */
function checkLinks({results}) {
  const dead = [];
  for (const {inputPath, outputPath, content} of results) {
    for (const [, link] of content.matchAll(/<(?:a|img) (?:href|src)="([^"]*)"/g)) {
      if (EXTERNAL.test(link)) continue;
      const [file, anchor] = decodeURI(link).split('#');
      const target = file ? path.join(path.dirname(outputPath), file) : outputPath;
      if (!existsSync(target) || (anchor && !read(target).includes(` id="${anchor}"`))) {
        dead.push(`${inputPath}: ${link}`);
      }
    }
  }
  if (dead.length > 0) throw new Error(`Dead links:\n${dead.join('\n')}`);
}

/** @param {any} eleventy its configuration API, which has no declared types */
export default function (eleventy) {
  markdown.core.ruler.push('site', addAnchorsAndAddresses);
  Object.assign(markdown.renderer.rules, {html_block: showAsText, html_inline: showAsText});
  eleventy.setLibrary('md', markdown);

  eleventy.addGlobalData('layout', 'layout.njk');
  eleventy.addGlobalData('navigation', navigation());
  eleventy.addGlobalData('permalink', () => (/** @type {any} */ data) => address(data.source ?? data.page.inputPath));
  eleventy.addFilter('sections', (/** @type {string} */ html) => [...html.matchAll(/<h2 id="(.*?)">(.*?)<\/h2>/g)]);
  eleventy.addFilter('heading', (/** @type {string} */ html) => html.match(/<h1.*?>(.*?)<\/h1>/)?.[1]);

  for (const source of linkedSources()) {
    eleventy.addTemplate(`${source}.md`, sourcePage(source), {source, templateEngineOverride: false});
  }
  eleventy.addPassthroughCopy('docs/images');
  eleventy.addPassthroughCopy({'.ci/site/site.css': 'site.css'});
  eleventy.on('eleventy.after', checkLinks);

  // Without a template engine, `{{ x }}` in a page stays text.
  return {dir: {includes: '.ci/site', output: OUTPUT}, templateFormats: ['md'], markdownTemplateEngine: false};
}
