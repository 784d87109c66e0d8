// Builds SQLite files that contain the example province. A build takes most of a minute, so it is cached until a file
// that it loaded or read changes.
import {execFile} from 'node:child_process'
import {existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync} from 'node:fs'
import {join, sep} from 'node:path'
import {DatabaseSync} from 'node:sqlite'
import {setTimeout as pause} from 'node:timers/promises'
import {promisify} from 'node:util'
import type {TrailGaps} from '../history/trail-gaps.ts'
import {hashFileOrFolderListing} from './fingerprint.ts'

/**
 * The name of a prebuilt test database. `province` has units, officials and accounts. `example` adds the records of
 * every module, and `example-en` is the English version of `example`.
 */
type Name = 'province' | 'example' | 'example-en'
/**
 * The result of building an example database. `found` lists the data changes that the audit trail failed to record or
 * label. `views` lists the templates that the stored documents may depend on.
 */
export type ExampleBuildReport = {found: TrailGaps; views: string[]}
type Input = [path: string, fingerprint: string]
type Image = {file: string; found: TrailGaps; inputs: Input[]}

const cache = join('node_modules', '.cache', 'mukda-test')
const images = new Map<Name, Promise<Image>>()

export function loadPrebuiltExampleDatabase(name: Name): Promise<Image> {
  const image = images.get(name) ?? cachedOrBuilt(name)
  images.set(name, image)
  return image
}

async function cachedOrBuilt(name: Name): Promise<Image> {
  const folder = join(cache, name)
  const ready = cachedIn(folder)
  if (ready) return ready
  mkdirSync(cache, {recursive: true})
  const lock = await locked(`${folder}.lock`)
  try {
    return cachedIn(folder) ?? (await build(name, folder))
  } finally {
    lock.close()
  }
}

function cachedIn(folder: string): Image | undefined {
  const manifest = join(folder, 'image.json')
  if (!existsSync(manifest)) return undefined
  const image: Image = JSON.parse(readFileSync(manifest, 'utf8'))
  return image.inputs.every(([path, before]) => hashFileOrFolderListing(path) === before) ? image : undefined
}

/**
 * Takes the build lock, waiting for any other build to finish. A SQLite lock ends with its process, so a killed build
 * blocks no one.
 */
async function locked(file: string): Promise<DatabaseSync> {
  const lock = new DatabaseSync(file)
  for (;;) {
    try {
      lock.exec('begin immediate')
      return lock
    } catch (error) {
      if ((error as {errcode?: number}).errcode !== 5) throw error
      await pause(250)
    }
  }
}

async function build(name: Name, folder: string): Promise<Image> {
  rmSync(folder, {recursive: true, force: true})
  mkdirSync(folder)
  const file = join(folder, `${process.pid}.db`)
  const log = `${file}.inputs`
  // Rebuild the cached database when a dependency changes. `package-lock.json` also pins Node.js, which is installed as
  // a package.
  const inputs = ['package.json', 'package-lock.json'].map((path): Input => [path, hashFileOrFolderListing(path)])
  await promisify(execFile)(
    process.execPath,
    [
      '--import=./test/support/example/record-inputs.ts',
      '--import=./src/quick-start.js',
      'test/support/example/build-example.ts',
      name,
      file,
    ],
    // Use a fixed environment, because all later runs share the cached result.
    {
      env: {
        NODE_ENV: 'test',
        TZ: 'America/New_York',
        INPUTS_LOG: log,
        MUKDA_EXAMPLE_LANG: name === 'example-en' ? 'en' : 'th',
      },
    },
  )
  const {found, views}: ExampleBuildReport = JSON.parse(readFileSync(`${file}.report`, 'utf8'))
  const used = new Set(views.map((name) => join('views', `${name}.hbs`)))
  for (const row of new Set(readFileSync(log, 'utf8').trim().split('\n'))) {
    const input: Input = JSON.parse(row)
    const [path] = input
    // Mukda reads every template in `views` at startup. Track only the templates that were actually used, so that
    // editing another template does not invalidate the cached database.
    if (path.split(sep)[0] !== 'views' || used.has(path)) inputs.push(input)
  }
  const image = {file, found, inputs}
  writeFileSync(`${file}.json`, JSON.stringify(image))
  renameSync(`${file}.json`, join(folder, 'image.json'))
  return image
}
