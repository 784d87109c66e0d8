// Puts the example province into a folder: by unpacking the stored example, or by writing it through the actions.
import {createReadStream, createWriteStream, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {pipeline} from 'node:stream/promises'
import {Worker} from 'node:worker_threads'
import {createBrotliDecompress} from 'node:zlib'
import {type Config, exampleKeys} from '#core'
import {formatKeys} from '#lib'

/** The legal day of the stored example, and of the demo unless `TODAY` overrides it. It falls in fiscal year 2570. */
export const exampleDay = '2027-01-15'

/** The file beside the database that stores the date up to which the demo data was generated or updated. */
export const dayFile = 'day'

/** The compressed database that `npm run store-example` writes for a release. */
export const getStoredExampleFile = (lang: Config['demoLang']): string =>
  join(import.meta.dirname, '..', 'example', 'data', `example-${lang}.db.br`)

function writeKeysAndDay({secretFile, dataDir}: Config, day: string): void {
  writeFileSync(secretFile, formatKeys(exampleKeys))
  writeFileSync(join(dataDir, dayFile), day)
}

/** Unpacks the stored example into the existing folder `config.dataDir`. The server migrates it like any database. */
export async function unpackStoredExample(config: Config): Promise<void> {
  writeKeysAndDay(config, exampleDay)
  await pipeline(
    createReadStream(getStoredExampleFile(config.demoLang)),
    createBrotliDecompress({chunkSize: 4 * 1024 * 1024}),
    createWriteStream(join(config.dataDir, 'mukda.db')),
  )
}

/** The module whose stories are being written, its position and the number of modules. */
export type ExampleStep = {step: string; at: number; of: number}

/**
 * Writes the example as of `today` into the existing folder `config.dataDir`, in a worker thread. Always waits for the
 * thread to exit, because Windows cannot move or remove open files.
 */
export function writeExample(config: Config, today: string, onStep: (step: ExampleStep) => void): Promise<void> {
  writeKeysAndDay(config, today)
  const env = {...process.env, MUKDA_EXAMPLE_LANG: config.demoLang}
  const worker = new Worker(new URL('./demo.worker.ts', import.meta.url), {workerData: {...config, today}, env})
  let failure: Error | undefined
  worker.on('message', onStep).on('error', (error: Error) => {
    failure = error
  })
  return new Promise((resolve, reject) => worker.on('exit', () => (failure ? reject(failure) : resolve())))
}
