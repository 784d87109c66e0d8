import test from 'ava'
import {listServedFiles} from '#web/rendering/assets.ts'
import {findUnsupportedSyntax} from '../support/pages/compatibility/script-features.ts'

const served = listServedFiles().map(({name, body}) => ({name, text: body.toString()}))
const scripts = served.filter(({name}) => /\.m?js$/.test(name))

test('every served script, libraries included, has only syntax that all supported browsers parse', async (t) => {
  t.timeout(180_000)
  t.true(
    ['mukda.js', 'htmx.js', 'entry.worker.js', 'pdfjs.mjs'].every((name) => scripts.some((it) => it.name === name)),
  )
  for (const {name, text} of scripts) t.deepEqual(await findUnsupportedSyntax(text), [], name)
})

test('the syntax check reports a lookbehind, a static block and the v flag', async (t) => {
  for (const source of ['x(/(?<=a)b/)', 'class A { static { x() } }', 'x(/[a]/v)'])
    t.is((await findUnsupportedSyntax(source)).length, 1, source)
  t.deepEqual(await findUnsupportedSyntax('class A { static #a = b?.c ?? /\\p{M}/u }'), [])
})
