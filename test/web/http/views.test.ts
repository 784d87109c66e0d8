import {existsSync} from 'node:fs'
import test from 'ava'
import Handlebars from 'handlebars'
import {langs} from '#core'
import {createRenderer} from '#web'
import {inlineLayoutAndPartials} from '#web/rendering/compose.ts'
import {addTermTranslationToTemplate} from '#web/rendering/english-view.ts'
import {createPageBlockHelpers} from '#web/rendering/parts.ts'
import {readViews, viewsFolder} from '#web/rendering/read-views.ts'
import {createTemplateHelpers} from '#web/rendering/view-labels.ts'
import {allPartialsTemplate, copyViewsWithExtraTemplates, samplePageModel} from './sample.ts'

const views = [...readViews(viewsFolder)]
const found = (pattern: RegExp) =>
  views.flatMap(([path, source]) => [...source.matchAll(pattern)].map(([text]) => `${path}: ${text}`))

test('no view has unescaped output or an unquoted attribute', (t) => {
  t.deepEqual(found(/\{\{\{|\{\{&|\{\{~(?!#)/g), [])
  const unquoted = views.flatMap(([path, source]) =>
    [
      ...source
        .replace(/\{\{[^}]*\}\}/g, 'x')
        .replace(/"[^"]*"|'[^']*'/g, '""')
        .matchAll(/<[a-z][^>]*\s[\w:-]+=(?!["'])[^>]*>/gi),
    ].map(([tag]) => `${path}: ${tag}`),
  )
  t.deepEqual(unquoted, [])
})

test('no view contains an inline style, an inline script or an event handler attribute', (t) => {
  t.deepEqual(found(/\sstyle=|<style|<script(?![^>]*\ssrc=)|\son\w+=|hx-on|js:|javascript:/gi), [])
})

test('views use only block helpers that throw on a missing name', (t) => {
  const blocks = ['if', 'unless', 'each', '*inline', '>', ...Object.keys(createPageBlockHelpers(String))]
  t.deepEqual(
    found(/\{\{[#^][^ }]*/g).filter((text) => !blocks.includes(text.split('{{#')[1] ?? '')),
    [],
  )
})

test('every partial that a view includes exists', (t) => {
  const known = new Set(views.map(([path]) => path))
  const named = views.flatMap(([path, source]) =>
    [...source.matchAll(/\{\{> ([\w/-]+\/[\w-]+)/g)].map(([, part]) => ({path, part: part ?? ''})),
  )
  t.true(named.length > 50)
  t.deepEqual(
    named.filter(({part}) => !known.has(part)),
    [],
  )
})

test('every static file that a view references exists', (t) => {
  const named = found(/\{\{asset "[^"]+"/g).map((text) => text.split('"')[1] ?? '')
  const built = /^(htmx\.js|mukda\.(css|js)|sarabun-(thai|latin)-(400|600|700)\.woff2)$/
  t.true(named.length > 4)
  t.deepEqual(
    named.filter((name) => !built.test(name) && !existsSync(`${viewsFolder}/assets/${name}`)),
    [],
  )
})

test('every view can be compiled', (t) => {
  const sources = new Map(views)
  for (const [path, source] of views) {
    t.notThrows(() => Handlebars.precompile(inlineLayoutAndPartials(source, sources, String), {strict: true}), path)
    t.notThrows(() => Handlebars.parse(addTermTranslationToTemplate(path, source)), path)
  }
})

test('a template with its partials inlined renders the same HTML as plain Handlebars', (t) => {
  const folder = copyViewsWithExtraTemplates({'sample/everything': allPartialsTemplate})
  const thai = readViews(folder)
  const english = new Map([...thai].map(([path, source]) => [path, addTermTranslationToTemplate(path, source)]))
  for (const lang of langs) {
    const sources = lang === 'en' ? english : thai
    const plain = Handlebars.create()
    plain.registerHelper({
      ...createTemplateHelpers(lang),
      ...createPageBlockHelpers((path, values) => plain.compile(sources.get(path) ?? '')(values)),
    })
    for (const [path, source] of sources) plain.registerPartial(path, source)
    const slow = plain.compile<object>(sources.get('sample/everything') ?? '', {preventIndent: true})(
      samplePageModel(lang),
    )
    const fast = createRenderer(folder)('sample/everything', samplePageModel(lang), lang)
    const bare = (text: string) => text.replace(/\s+/g, ' ').replace(/> </g, '><')
    t.is(bare(fast), bare(slow))
  }
})
