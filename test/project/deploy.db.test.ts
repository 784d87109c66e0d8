// Starts Mukda with the commands of the files in `deploy/`.

import {execFile, spawn} from 'node:child_process'
import {once} from 'node:events'
import {readFileSync} from 'node:fs'
import {createInterface} from 'node:readline'
import {promisify} from 'node:util'
import test from 'ava'
import {readText} from '#lib'
import {freshDatabaseUrl, onceOf} from '../support/database.ts'
import {tempFolder} from '../support/system/folder.ts'

const testOnce = onceOf(test)
const unit = readText('deploy/mukda.service')
const dockerfile = readText('deploy/Dockerfile')

const commands = {
  'the shipped unit': /^ExecStart=(.*)/m.exec(unit)![1]!,
  'a unit written from the earlier guide':
    '/opt/mukda/node_modules/.bin/node --min-semi-space-size=8 --max-semi-space-size=8 --import=./src/quick-start.js src/main.ts',
}

for (const [name, command] of process.platform === 'linux' ? Object.entries(commands) : [])
  testOnce(
    `${name} starts Mukda as one process, which passes the image's health check and stops cleanly`,
    async (t) => {
      const [program = '', ...args] = command.replace('/opt/mukda', '.').split(' ')
      const env = {PATH: process.env.PATH, PORT: '0', DATA_DIR: tempFolder(t), DATABASE_URL: await freshDatabaseUrl()}
      const server = spawn(program, args, {env, stdio: ['ignore', 'pipe', 'inherit']})
      t.teardown(() => server.kill())
      const exit = once(server, 'exit')
      const [line] = await Promise.race([once(createInterface(server.stdout), 'line'), exit])
      const PORT = new URL(String(line).replace('Mukda: ', '')).port
      const [, ...check] = JSON.parse(/^ +CMD (.*)/m.exec(dockerfile)![1]!)
      await t.notThrowsAsync(promisify(execFile)(process.execPath, check, {env: {PORT}}))
      t.regex(readFileSync(`/proc/${server.pid}/cmdline`, 'utf8'), /max-semi-space-size.*main\.ts/)
      server.kill()
      t.deepEqual(await exit, [0, null])
    },
  )
