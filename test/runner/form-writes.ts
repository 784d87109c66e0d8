// Records, for each form submission that succeeds during the tests, the database tables that the submission wrote to.
import {subscribe} from 'node:diagnostics_channel'
import type {IncomingMessage, ServerResponse} from 'node:http'
import {parseWrittenTableName, watchSqlStatements} from '../support/databases/watch-statements.ts'
import {writeRunRecord} from './records.ts'

type Exchange = {request: IncomingMessage; response: ServerResponse}

export function recordFormWrites(): void {
  let latest: {request: IncomingMessage; path: string; tables: Set<string>} | undefined
  subscribe('http.server.request.start', (message) => {
    const {request} = message as Exchange
    // Read the URL now, because a JSON response replaces it with the URL of the next page.
    if (request.method === 'POST') latest = {request, path: String(request.url?.split('?')[0]), tables: new Set()}
  })
  subscribe('http.server.response.finish', (message) => {
    const {request, response} = message as Exchange
    if (latest?.request !== request) return
    const write = {path: latest.path, tables: [...latest.tables]}
    latest = undefined
    if (response.statusCode < 400) writeRunRecord('forms', write)
  })
  watchSqlStatements((sql) => {
    const table = latest && parseWrittenTableName(sql)
    if (table) latest?.tables.add(table)
  })
}
