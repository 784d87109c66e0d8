import test from 'ava'
import {readText} from '#lib'
import {listServedFiles} from '#web/rendering/assets.ts'
import {readViews, viewsFolder} from '#web/rendering/read-views.ts'
import {compatibilityExceptions} from '../support/pages/compatibility/exceptions.ts'
import {findUnsupportedApis} from '../support/pages/compatibility/script-features.ts'
import {findUnsupportedStyles} from '../support/pages/compatibility/style-features.ts'
import {
  browserNames,
  hasFeature,
  isUnsupported,
  supportedBrowsers,
} from '../support/pages/compatibility/supported-browsers.ts'

const served = listServedFiles().map(({name, body}) => ({name, text: body.toString()}))
const scripts = served.filter(({name}) => /\.m?js$/.test(name))
const styles = served.filter(({name}) => name.endsWith('.css'))

const exceptions = compatibilityExceptions.flatMap(({files, features}) =>
  features.split(/\s+/).map((feature) => ({files, feature})),
)

/** Lists the unsupported features that have no exception, and the exceptions for these files that nothing needs. */
function compareWithExceptions(files: typeof served, findUnsupported: (text: string) => string[]): string[] {
  const uses = files.flatMap(({name, text}) => findUnsupported(text).map((feature) => ({name, feature})))
  const covers = (exception: (typeof exceptions)[number], {name, feature}: (typeof uses)[number]) =>
    exception.files.test(name) && [feature, '*'].includes(exception.feature)
  const unexplained = uses.filter((use) => !exceptions.some((exception) => covers(exception, use)))
  const needless = exceptions
    .filter((exception) => files.some(({name}) => exception.files.test(name)))
    .filter((exception) => !uses.some((use) => covers(exception, use)))
  return [
    ...unexplained.map(({name, feature}) => `${name} uses ${feature}`),
    ...needless.map(({feature}) => `the exception for ${feature} is not needed`),
  ]
}

test('every built-in and web API in a served script is in all supported browsers, or is a listed exception', (t) => {
  t.deepEqual(compareWithExceptions(scripts, findUnsupportedApis), [])
})

test('every feature of a served stylesheet is in all supported browsers, or is a listed exception', (t) => {
  t.deepEqual(compareWithExceptions(styles, findUnsupportedStyles), [])
})

test('the views use only the listed elements and attributes that a supported browser lacks', (t) => {
  const tags = [...readViews(viewsFolder).values()].flatMap((source) => [
    ...source.replace(/\{\{[^}]*\}\}|"[^"{]*"/g, ' ').matchAll(/<([a-z]\w*)([^>]*)>/g),
  ])
  const keys = tags.flatMap(([, element, attributes = '']) => [
    `elements.${element}`,
    ...(attributes.replace(/"[^"]*"/g, '').match(/[a-z][\w-]*/g) ?? []).flatMap((name) => [
      `elements.${element}.${name}`,
      `global_attributes.${name}`,
    ]),
  ])
  t.deepEqual([...new Set(keys)].filter((key) => isUnsupported(`html.${key}`)).sort(), [
    // drawer.js opens the menu where popovers are missing.
    'elements.button.popovertarget',
    // menus.js closes the other menus too.
    'elements.details.name',
    // Without it, the summary of errors is still an alert at the top of its form.
    'global_attributes.autofocus',
    // drawer.js stands in for it too.
    'global_attributes.popover',
  ])
})

test('the API check reports newer globals, static members, methods and patterns in strings', (t) => {
  const source = 'Iterator.prototype; Object.groupBy(a); a.toSorted(); m.keys().map(f); RegExp("(?<!a)"); a.at(0)'
  t.deepEqual(findUnsupportedApis(source), [
    '.toSorted',
    'Iterator',
    'Iterator.map',
    'Object.groupBy',
    'javascript.regular_expressions.lookbehind_assertion',
  ])
})

test('the style check accepts a prefix, a fallback or @supports, but no fallback for a value with a variable', (t) => {
  const accepted = `a{-webkit-mask-size:1px;mask-size:1px;color:red;color:color-mix(in srgb,red,blue)}
    @supports (top:1lh){a{top:1lh}}`
  t.deepEqual(findUnsupportedStyles(accepted), [])
  const rejected = '@media (width<1px){a{mask-size:1px;color:red;color:color-mix(in srgb,var(--a),blue);& b{top:1lh}}}'
  t.deepEqual(findUnsupportedStyles(rejected), [
    'at-rules.media.range_syntax',
    'properties.mask-size',
    'selectors.nesting',
    'types.color.color-mix',
    'types.length.lh',
  ])
})

test('the manual and the notice for older browsers name the supported versions', (t) => {
  const notices = ['en', 'th'].map((lang) => `src/web/messages/${lang}/layout.json`)
  const {safari, chrome, firefox} = supportedBrowsers
  const versions = new RegExp(`Safari.* ${safari}\\b.*Chrome.* ${chrome}\\b.*Firefox.* ${firefox}\\b`)
  for (const file of ['docs/help/basics.md', 'docs/th/help/basics.md', ...notices])
    t.true(versions.test(readText(file)), file)
})

test('the features that hide the notice for older browsers arrived exactly in the oldest supported versions', (t) => {
  t.regex(readText('views/assets/old-browser.css'), /selector\(:has\(a\)\)[^{]*math-style[^{]*content: "a" \/ "b"/)
  for (const browser of browserNames) {
    const keys = ['css.selectors.has', 'css.properties.math-style']
    if (browser === 'firefox') keys.push('css.properties.content.alt_text')
    const hidesNotice = (version: string) => keys.every((key) => hasFeature(key, browser, version))
    const oldest = supportedBrowsers[browser]
    t.deepEqual([hidesNotice((Number(oldest) - 0.1).toFixed(1)), hidesNotice(oldest)], [false, true], browser)
  }
})
