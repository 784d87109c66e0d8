// `npm run store-example`: writes the example province from `src/example` in both languages, and replaces the two
// compressed databases that the demo opens.
import {readFileSync, writeFileSync} from 'node:fs'
import {join, relative} from 'node:path'
import {DatabaseSync} from 'node:sqlite'
import {promisify} from 'node:util'
import {brotliCompress, constants} from 'node:zlib'
import {exampleDay, getStoredExampleFile, writeExample} from '#app/demo-example.ts'
import {type Config, langs, readConfig} from '#core'
import {tempFolder} from '../../support/system/folder.ts'

const print = (line: string) => process.stdout.write(`${line}\n`)

async function storeExample(demoLang: Config['demoLang']): Promise<void> {
  const folder = tempFolder()
  // The developer's own settings are left out, because everybody gets the result.
  const config = readConfig({DATA_DIR: folder, LOG_LEVEL: 'warn'}, {demo: true, demoLang})
  await writeExample(config, exampleDay, ({step, at, of}) => print(`${demoLang} ${at}/${of} ${step}`))
  const compact = join(folder, 'compact.db')
  using db = new DatabaseSync(join(folder, 'mukda.db'))
  db.prepare('vacuum into ?').run(compact)
  const packed = await promisify(brotliCompress)(readFileSync(compact), {params: {[constants.BROTLI_PARAM_LGWIN]: 24}})
  const file = getStoredExampleFile(demoLang)
  writeFileSync(file, packed)
  print(`${relative('.', file)}: ${(packed.length / 1e6).toFixed(1)} MB`)
}

await Promise.all(langs.map(storeExample))
