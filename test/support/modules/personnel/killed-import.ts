// Runs the job of an import, reports when it is in the middle of it, and then hangs until it is killed.

import {modules} from '#app/modules.ts'
import {type Module, openDatabase} from '#core'
import {personnel} from '#modules/personnel'
import {type JobRunner, runJobs} from '#services/jobs'
import {depsWithDatabase} from '../../app.ts'

const [url = '', keys = '', kind = ''] = process.argv.slice(2)

const stopsHalfWay =
  (runner: JobRunner): JobRunner =>
  (deps, run) =>
    runner(deps, {
      ...run,
      progress(done, message) {
        run.progress(done, message)
        if (done < 0.5) return
        process.stdout.write('in the middle\n')
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
      },
    })

const runner = personnel.jobs?.[kind]
if (!runner) throw new Error(`no job ${kind}`)
const stopping: Module = {...personnel, jobs: {...personnel.jobs, [kind]: stopsHalfWay(runner)}}
const deps = depsWithDatabase(openDatabase(url), {
  modules: modules.map((module) => (module.name === 'personnel' ? stopping : module)),
})
const [field, index, file] = keys.split(' ').map((key) => Buffer.from(key, 'base64url'))
if (!field || !index || !file) throw new Error('three keys')
await runJobs({...deps, keys: {field, index, file}})
