// Records which tables each form wrote when a test sent it and it was accepted.
import {subscribe} from 'node:diagnostics_channel'
import {appendFileSync, readdirSync, readFileSync} from 'node:fs'
import type {IncomingMessage, ServerResponse} from 'node:http'
import {join} from 'node:path'

export type FormWrite = {path: string; tables: string[]}

type Exchange = {request: IncomingMessage; response: ServerResponse}

/** @returns a function to call with every statement that is run */
export function recordFormWrites(folder: string): (sql: string) => void {
  let latest: {request: IncomingMessage; path: string; tables: Set<string>} | undefined
  subscribe('http.server.request.start', (message) => {
    const {request} = message as Exchange
    // read now, because an answer in JSON sets the URL to that of the next page
    if (request.method === 'POST') latest = {request, path: String(request.url?.split('?')[0]), tables: new Set()}
  })
  subscribe('http.server.response.finish', (message) => {
    const {request, response} = message as Exchange
    if (latest?.request !== request) return
    const write = {path: latest.path, tables: [...latest.tables]}
    latest = undefined
    if (response.statusCode < 400) appendFileSync(join(folder, `${process.pid}.forms`), `${JSON.stringify(write)}\n`)
  })
  return (sql) => {
    const table = latest && /^(?:insert (?:or \w+ )?into|update|delete from) ["`]?(\w+)/.exec(sql)?.[1]
    if (table) latest?.tables.add(table)
  }
}

export const readFormWrites = (folder: string): FormWrite[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.forms'))
    .flatMap((name) => readFileSync(join(folder, name), 'utf8').split('\n').slice(0, -1))
    .map((row) => JSON.parse(row))
