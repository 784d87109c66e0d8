import {execFile} from 'node:child_process'
import {readdirSync, readFileSync} from 'node:fs'
import test from 'ava'
import {onceOf} from '../../support/database.ts'

/** Runs the simulation in a child process, because it changes the process's clock. */
const simulate = (...args: string[]) =>
  new Promise<{code: unknown; output: string}>((resolve) => {
    const heap = ['--min-semi-space-size=64', '--max-semi-space-size=64']
    const command = [...heap, '--import=./src/quick-start.js', 'test/tools/simulation/run.ts', ...args]
    execFile(process.execPath, command, (error, out, errors) =>
      resolve({code: error ? error.code : 0, output: out + errors}),
    )
  })

onceOf(test)(
  'a simulated office passes all checks through a fiscal year and the next October, with and without staff handovers',
  async (t) => {
    const {code, output} = await simulate('--seed', '4', '--years', '1')
    t.is(code, 0, output)
    for (const event of [
      'with a handover',
      'without a handover',
      'merger',
      'restore',
      'neglected duty',
      'district round',
    ])
      t.true(output.includes(event), event)
  },
)

onceOf(test)('a simulated year whose data is entered weeks late has the same rule results and figures', async (t) => {
  const {code, output} = await simulate('--seed', '4', '--years', '1', '--typed-late')
  t.is(code, 0, output)
  t.regex(output, /typing date: rules [1-9]\d*, figures [1-9]/)
})

onceOf(test)('invalid simulation arguments exit with code 2 and print the usage', async (t) => {
  for (const wrong of ['--seed=3-1', '--years=0', '--quick']) {
    const {code, output} = await simulate(wrong)
    t.is(code, 2)
    t.regex(output, /npm run simulate/)
  }
})

onceOf(test)('the simulation’s model imports nothing from outside its own folder', (t) => {
  const folder = new URL('model/', import.meta.url)
  for (const name of readdirSync(folder))
    t.notRegex(readFileSync(new URL(name, folder), 'utf8'), /from '(?!\.\/)/, name)
})
