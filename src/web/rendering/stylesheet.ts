// The stylesheet of all pages: Sarabun, the part of Tabler that our views use, and our own rules.
import {readFileSync} from 'node:fs'
import {readText} from '#lib'
import {cacheTextOnDisk} from './cached-text.ts'
import {adaptTablerToOlderBrowsers} from './tabler-compatibility.ts'

const tabler = new URL(import.meta.resolve('@tabler/core/dist/css/tabler.min.css'))

/** The names of Mukda's own CSS files, in cascade order. */
export const appStylesheetNames = [
  'colours',
  'ground',
  'controls',
  'tones',
  'old-browser',
  'shell',
  'topbar',
  'page',
  'menus',
  'list-tools',
  'lists',
  'number-table',
  'open',
  'record',
  'tiles',
  'rows',
  'today',
  'charts',
  'overview',
  'notices',
  'forms',
  'conditions',
  'calendar',
  'search',
  'plain',
  'identity',
  'compliance',
  'personnel',
  'official',
  'roster',
  'import',
  'analysis',
  'rooms',
  'audit',
  'way',
  'record-tabs',
  'engagement',
  'matrix',
  'schedule',
  'timeline',
  'quality',
  'assessment',
  'meeting',
  'agenda-item',
  'appraisal',
  'calibration',
  'performance',
  'centre',
  'sheet',
  'imprint',
  'paper',
  'list-print',
]

/** The font files, by the name under which they are served, each with the characters it holds. */
export const webFonts = ['thai', 'latin'].flatMap((script) =>
  [400, 600, 700].map((weight) => ({
    name: `sarabun-${script}-${weight}.woff2`,
    file: new URL(import.meta.resolve(`@fontsource/sarabun/files/sarabun-${script}-${weight}-normal.woff2`)),
    weight,
    range:
      script === 'thai'
        ? 'U+02D7,U+0303,U+0331,U+0E01-0E5B,U+200C-200D,U+25CC'
        : 'U+0000-00FF,U+0131,U+0152-0153,U+02BB-02BC,U+02C6,U+02DA,U+02DC,U+2000-200B,U+200E-206F,U+20AC,U+2122,U+2191,U+2193,U+2212,U+2215,U+FEFF,U+FFFD',
  })),
)

/** All words in the views and their scripts. A class that is not among them cannot be on a page. */
const collectWords = (texts: readonly string[]) => new Set(texts.flatMap((text) => text.match(/[\w-]+/g) ?? []))

const marks = /\\.|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[{};]/g

/** Splits CSS into its top-level rules as `[prelude, body]`. A statement such as `@charset` has a null body. */
function* splitCssRules(css: string): Generator<[string, string | null]> {
  let start = 0
  let depth = 0
  let open = 0
  for (const {0: mark, index: at} of css.matchAll(marks)) {
    if (mark === '{') {
      if (depth++ === 0) open = at
    } else if (mark === '}' && --depth === 0) {
      yield [css.slice(start, open), css.slice(open + 1, at)]
      start = at + 1
    } else if (mark === ';' && depth === 0) {
      yield [css.slice(start, at), null]
      start = at + 1
    }
  }
}

const classNames = (selector: string) =>
  (selector.replace(/:not\([^)]*\)/g, '').match(/\.(?:[\w-]|\\.)+/g) ?? []).map((name) =>
    name.slice(1).replaceAll('\\', ''),
  )

/** Splits a list of selectors at the commas that are outside all parentheses. */
function splitSelectors(list: string): string[] {
  const selectors: string[] = []
  let depth = 0
  for (const part of list.split(',')) {
    selectors.push(depth > 0 ? `${selectors.pop()},${part}` : part)
    depth += part.split('(').length - part.split(')').length
  }
  return selectors
}

function filterUsedSelectors(selectors: string, words: Set<string>): string {
  const used = splitSelectors(selectors).filter((one) => classNames(one).every((name) => words.has(name)))
  return used.join(',')
}

/** Removes unused CSS. It keeps the selectors whose classes all occur in `words`, and those without a class. */
export function removeUnusedCss(css: string, words: Set<string>): string {
  let out = ''
  for (const [prelude, body] of splitCssRules(css)) {
    if (body === null) continue
    if (/^@(media|supports|layer|container)/.test(prelude)) {
      const inner = removeUnusedCss(body, words)
      if (inner) out += `${prelude}{${inner}}`
    } else if (prelude.startsWith('@')) out += `${prelude}{${body}}`
    else {
      const selectors = filterUsedSelectors(prelude, words)
      if (selectors) out += `${selectors}{${body}}`
    }
  }
  return out
}

const comments = /\/\*[\s\S]*?\*\//g

/** Minifies Mukda's own CSS by removing comments and white space. It assumes one declaration or brace per line. */
const compact = (css: string): string =>
  css
    .replace(comments, '')
    .replace(/^ +([\w-]+): /gm, '$1:')
    .replace(/ ?([{};,])\n\s*/g, '$1')
    .replaceAll(';}', '}')

/**
 * Builds the application's stylesheet from the fonts, Tabler's CSS and Mukda's own CSS in `ownDir`. `pages` is the
 * source of all templates and scripts, and is used to drop unused Tabler rules. `urlOf` returns a font file's URL.
 */
export function buildStylesheet(pages: readonly string[], ownDir: URL, urlOf: (name: string) => string): string {
  const faces = webFonts.map(
    ({name, weight, range}) =>
      `@font-face{font-family:Sarabun;font-weight:${weight};font-display:swap;src:url(${urlOf(name)}) format("woff2");unicode-range:${range}}`,
  )
  const css = readFileSync(tabler, 'utf8')
  const make = () => adaptTablerToOlderBrowsers(removeUnusedCss(css.replace(comments, ''), collectWords(pages)))
  const adapter = readText(new URL('./tabler-compatibility.ts', import.meta.url))
  const theirs = cacheTextOnDisk('tabler.css', import.meta.url, [css, adapter, ...pages], make)
  const ours = appStylesheetNames.map((name) => compact(readText(new URL(`${name}.css`, ownDir))))
  return [...faces, theirs, ...ours].join('')
}
