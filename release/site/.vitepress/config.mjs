import fs from 'node:fs';
import {slug} from 'github-slugger';
import {defineConfig} from 'vitepress';

const {sidebar, libraries} = JSON.parse(fs.readFileSync('target/navigation.json', 'utf8'));

/**
 * Ranks the guides above the pages that only record or list the same words. VitePress sends this function to the browser as text, so it
 * must not use anything else of this file.
 */
function boostDocument(id) {
  if (/\/(CHANGELOG|docs\/(benchmarks|internals|reference|spec|traces)\/)|\.pt-BR\.|\/pt\//.test(id)) return 0.5;
  // most readers who search for a word on jobs use Spring
  if (id.includes('/docs/library/spring-jobs.')) return 3;
  return /\/docs\/(library|concepts)\//.test(id) ? 2 : 1;
}

export default defineConfig({
  title: 'Regente',
  description: 'Leader election for Java, and a deterministic simulator',
  base: process.env.SITE_BASE ?? '/',
  srcDir: 'target/pages',
  srcExclude: ['public/**'],
  outDir: 'target/site',
  cacheDir: 'target/cache',
  head: [['link', {rel: 'icon', href: 'data:,'}]],
  // Not pages, so VitePress does not look for them. stage.mjs has failed if one is missing.
  ignoreDeadLinks: [/\.(ipynb|jsonl)$/],
  transformHtml: (html, file) => (file.endsWith('.pt-BR.html') ? html.replace('lang="en-US"', 'lang="pt-BR"') : html),
  markdown: {
    // the pages are GitHub's Markdown: its anchors, and none of VitePress's additions
    anchor: {slugify: slug},
    attrs: {disable: true},
    html: false,
    theme: {light: 'github-light-high-contrast', dark: 'github-dark-high-contrast'},
    config(markdown) {
      const {fence, link_open: link} = markdown.renderer.rules;
      markdown.renderer.rules.fence = (tokens, i, ...rest) =>
        tokens[i].info === 'mermaid' ? `<Diagram text="${encodeURIComponent(tokens[i].content)}"/>` : fence(tokens, i, ...rest);
      markdown.renderer.rules.code_inline = (tokens, i) => `<code v-pre>${markdown.utils.escapeHtml(tokens[i].content)}</code>`;
      markdown.renderer.rules.link_open = (tokens, i, options, environment, renderer) => {
        if (!/^\..*\.(ipynb|jsonl|json|csv)$/.test(tokens[i].attrGet('href'))) return link(tokens, i, options, environment, renderer);
        tokens[i].attrSet('download', '');
        return renderer.renderToken(tokens, i, options);
      };
    },
  },
  themeConfig: {
    sidebar,
    outline: [2, 3],
    search: {provider: 'local', options: {detailedView: true, miniSearch: {searchOptions: {combineWith: 'AND', fuzzy: 0.1, boostDocument}}}},
    nav: [
      {text: 'Manual', link: '/docs/'},
      {text: 'Design', link: '/docs/internals/'},
      {text: 'Playground', link: '/playground/index.html', target: '_blank'},
      {text: 'Javadoc', items: libraries.map((name) => ({text: name, link: `/api/${name}/index.html`, target: '_blank'}))},
      {text: 'Português', link: '/README.pt-BR'},
    ],
  },
});
