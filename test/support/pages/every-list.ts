// Finds every declared list, and an account and an address under which the example province shows its rows.
import {modules} from '#app/modules.ts'
import type {Deps} from '#core'
import {demoPeople} from '#example/people.ts'
import type {List} from '#services/lists'
import {fiscalYearOf} from '#thai'
import type {Client} from '../app.ts'
import {signedInClient} from '../people.ts'

export const modulesWithLists = modules.filter(({lists}) => lists)

/** The tables that the first parameter of a list's path refers to, by the text before it. A column can follow a dot. */
const parentTables: Record<string, string> = {
  '/audit/auditors': 'engagementMember.officialId',
  '/audit/engagements': 'engagement',
  '/committees': 'committee',
  '/duties/years': 'duty',
  '/meetings': 'meeting',
  '/personnel/leave/totals': 'officialLeaveTotal.halfYearFrom',
  '/personnel/officials': 'official',
  '/registers': 'register',
}

/** The accounts that see most are asked first. */
const widestReaders = ['hr-head', 'chief-auditor', 'secretary', 'centre-head', 'admin', 'head-of-office']
const accounts = [...new Set([...widestReaders, ...demoPeople.map(({account}) => account)])]

async function listAddresses({db, clock}: Deps, {path}: List): Promise<string[]> {
  const [before = '', after] = path.split(/\/:\w+/)
  if (after === undefined) return [path]
  const [table, column = 'id'] = (parentTables[before]?.split('.') ?? []) as ['official'?, 'id'?]
  if (!table && path.includes('/:year')) return [`${before}/${fiscalYearOf(clock.today())}${after}`]
  const ids = table && db.selectFrom(table).select(`${column} as id`).distinct().orderBy(column).limit(12)
  const rows = (await ids?.execute()) ?? []
  return rows.map(({id}) => `${before}/${id}${after}`)
}

export type OpenList = {list: List; account: string; client: Client; path: string; hasRows: boolean}

/** Returns the first account and address with rows, or else the first that opens. Returns null if none opens. */
export function createListOpener(deps: Deps, nobody: Client) {
  const clients = new Map<string, Promise<Client>>()
  return async (list: List): Promise<OpenList | null> => {
    let empty: OpenList | null = null
    for (const account of accounts) {
      const client = await clients.getOrInsertComputed(account, () => signedInClient(deps, nobody, account))
      for (const path of await listAddresses(deps, list)) {
        const answer = await client.getJson(path)
        if (answer.status !== 200) continue
        if (answer.json().items.length > 0) return {list, account, client, path, hasRows: true}
        empty ??= {list, account, client, path, hasRows: false}
      }
    }
    return empty
  }
}
