// Writes the example province into a database file that tests cache. Usage: `build-example.ts <image name> <file>`. The
// script runs in its own process, so that the modules and files that the cached database depends on can be recorded.
import {writeFileSync} from 'node:fs'
import {sql} from 'kysely'
import {connectWithoutDiskSync, migrate, openDatabase} from '#core'
import {seedProvince} from '#example/province.ts'
import {readViews, viewsFolder} from '#web/rendering/read-views.ts'
import {depsWithDatabase} from '../app.ts'
import {exampleEncryptionKeys, exampleProvince} from '../example.ts'
import {watchForAuditTrailGaps} from '../history/trail-gaps.ts'
import type {ExampleBuildReport} from './example-image.ts'

const [name, file] = process.argv.slice(2)
const db = openDatabase(`sqlite:${file}`, connectWithoutDiskSync)
await migrate(db)
const deps = depsWithDatabase(db, {keys: exampleEncryptionKeys})
const {render} = deps
const views = new Set<string>()
deps.render = (view, model, lang) => {
  const html = render(view, model, lang)
  // The database stores only the `<main>` part of a rendered document, so changes to styles and scripts need not
  // invalidate the cached database. Fail if that part refers to a static file after all.
  if (/<main.*\/assets\/.*<\/main>/s.test(html)) throw new Error(`The paper ${view} depends on a static file`)
  useViewsIn(`${view} ${JSON.stringify(model)}`)
  return html
}
const found = await watchForAuditTrailGaps(deps)
await (name === 'province' ? seedProvince : exampleProvince)(deps)
await sql`pragma wal_checkpoint(truncate)`.execute(db)
await db.destroy()
writeFileSync(`${file}.report`, JSON.stringify({found: found(), views: [...views]} satisfies ExampleBuildReport))

/**
 * Marks as used every template that the text names, or whose folder it passes to the `partial` helper. Repeats this for
 * each template found.
 */
function useViewsIn(text: string): void {
  const names = new Set(text.match(/[\w/-]+/g))
  const folders = [...text.matchAll(/\(partial "([^"]+)"/g)].map(([, folder = '']) => folder)
  for (const [name, source] of readViews(viewsFolder)) {
    if (views.has(name) || !(names.has(name) || folders.some((folder) => name.startsWith(folder)))) continue
    views.add(name)
    useViewsIn(source)
  }
}
