// A real mail server in a process of its own, so that its work does not count against the program's.
import {fork} from 'node:child_process'
import {once} from 'node:events'
import type {Deps, MailConfig} from '#core'
import {startTestMailServer} from '../test/support/services/smtp.ts'

export async function startBenchMailServer(t: {teardown(close: () => void): unknown}): Promise<MailConfig> {
  const server = fork(import.meta.filename)
  t.teardown(() => void server.kill())
  return (await once(server, 'message'))[0] as MailConfig
}

if (import.meta.main) process.send?.((await startTestMailServer({teardown() {}}, {config: {}} as Deps)).config)
