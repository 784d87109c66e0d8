// A Mukda installation that the simulation can start, stop, restore and run nightly jobs on.
import {randomBytes} from 'node:crypto'
import {Agent, createServer} from 'node:http'
import type {AddressInfo} from 'node:net'
import {join} from 'node:path'
import {pino} from 'pino'
import {createApp} from '#app/app.ts'
import {createDeps} from '#app/deps.ts'
import {modules} from '#app/modules.ts'
import {prepareDatabase} from '#app/prepare.ts'
import {awaitPendingAccessLogWrites, type Deps, openDatabase, readConfig} from '#core'
import {saveCheckState} from '#modules/compliance/check.store.ts'
import {makeBackup, restoreBackup} from '#services/backup'
import {runJobs, scheduleNightlyJobsNow} from '#services/jobs'
import {type Client, createTestClient} from '../../support/client.ts'
import {emptyDatabaseUrl, freshDatabaseUrl} from '../../support/database.ts'
import {createQueryCacheChecker} from '../../support/databases/cached-answers.ts'
import {tempFolder} from '../../support/system/folder.ts'
import {advanceClockSeconds} from './clock.ts'

/** The renderer, shared between installations so that each template is compiled once. */
let render: Deps['render'] | undefined

export class Installation {
  deps!: Deps
  cachedAnswers!: ReturnType<typeof createQueryCacheChecker>
  nobody!: Client
  /** Responses with a 5xx status, and logged errors. */
  errors: string[] = []
  requests = 0
  stop = async () => {}
  #url: string | undefined
  #folder = tempFolder()
  #keys = {field: randomBytes(32), index: randomBytes(32), file: randomBytes(32)}

  async start(): Promise<void> {
    this.#url ??= await freshDatabaseUrl()
    const config = readConfig({DATA_DIR: this.#folder, BACKUP_DIR: 'off', LIBREOFFICE: 'off'}, {demo: false})
    const log = pino({level: 'error'}, {write: (line) => void this.errors.push(line)})
    const deps = createDeps(config, modules, {db: openDatabase(this.#url), keys: this.#keys, log})
    this.cachedAnswers = createQueryCacheChecker(deps.db)
    render ??= deps.render
    deps.render = render
    await prepareDatabase(deps)
    for (const module of modules) await module.start?.(deps)
    const server = createServer({keepAliveTimeout: 0}, createApp(deps, {countsTasks: false}).callback())
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const agent = new Agent({keepAlive: true})
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    this.deps = deps
    this.nobody = createTestClient(url, agent, null, async (request, cookie, send) => {
      this.requests += 1
      advanceClockSeconds(2)
      const answer = await send(cookie)
      if (answer.status >= 500) this.errors.push(`${request}: ${answer.status}`)
      return answer
    })
    this.stop = async () => {
      agent.destroy()
      server.close().closeAllConnections()
      await awaitPendingAccessLogWrites()
      for (const module of modules) await module.stop?.(deps)
      await deps.db.destroy()
    }
  }

  /** Backs up the database, restores the backup into a new database and restarts on that database. */
  async restore(): Promise<void> {
    await awaitPendingAccessLogWrites()
    const {file} = await makeBackup(this.deps, join(this.#folder, 'office.backup'))
    await this.stop()
    this.#url = await emptyDatabaseUrl()
    const db = openDatabase(this.#url)
    await restoreBackup(db, this.#keys, file).finally(() => db.destroy())
    await this.start()
  }

  async jobs(): Promise<void> {
    advanceClockSeconds(60)
    await runJobs(this.deps)
  }

  async #cancelJob(kind: string): Promise<void> {
    await this.deps.db.deleteFrom('job').where('kind', '=', kind).where('state', '<>', 'failed').execute()
  }

  /**
   * Runs the nightly jobs. The forecast is optional, because it takes longer than all other jobs together and only the
   * monthly checks read it.
   */
  async night({withForecast = true} = {}): Promise<void> {
    await scheduleNightlyJobsNow(this.deps)
    // This job verifies the whole trail, so running it every night would make the run time quadratic in the number of
    // years.
    if (!this.deps.clock.today().endsWith('10-01')) await this.#cancelJob('trail.mail-seal')
    if (!withForecast) {
      await this.#cancelJob('compliance.forecast')
      // Clear the stored forecast. Otherwise it would be recalculated after every change, and replaced before any check
      // reads it.
      await this.deps.db.transaction().execute((db) => saveCheckState(db, {forecastOn: null, forecastUntil: null}))
    }
    await this.jobs()
  }
}
