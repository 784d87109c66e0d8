// The list of contracts as a workbook, limited to what the reader may export.

import type {Caller, Deps, Translate} from '#core'
import type {WrittenCell} from '#lib/sheets'
import type {Sheet} from '#services/lists'
import type {Day} from '#thai'
import type {DayPlace} from '../day-place.ts'
import {contractsOf} from '../entry/entry.store.ts'
import {exportedBy} from '../official/list/list.export.ts'
import {ordersUnderWay} from '../order/list/list.store.ts'
import type {Directory} from '../unit/unit-directory.ts'
import {contractItem} from './contract.page.ts'
import {type ContractQuestion, contractRows} from './contract.store.ts'
import type {ContractFilter} from './contract.ts'

const rowsAtOnce = 500

type ContractWorkbookQuery = {
  question: Omit<ContractQuestion, 'may'>
  filter: ContractFilter
  directory: Directory
  today: Day
}

export function contractSheet(
  {db}: Pick<Deps, 'db'>,
  {ability}: Caller,
  params: ContractWorkbookQuery,
  t: Translate,
): Sheet {
  const {question, filter, directory, today} = params
  const of = (name: string) => t(`personnel.official.${name}`)
  const head = (name: string) => t(`personnel.contract.head.${name}`)
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (let after: DayPlace | null = null; ; ) {
      const page = {tab: filter.tab, after, limit: rowsAtOnce}
      const some = await contractRows(db, ability, {...question, may: 'export'}, page)
      const last = some.at(-1)
      if (!last) return
      after = {...last, day: last.endsOn}
      const ids = some.map(({id}) => id)
      const contracts = await contractsOf(db, ids)
      const renewals = await ordersUnderWay(db, ability, ids, ['renew'])
      for (const row of some) {
        const {name, position, unit, number, from, to, renewal} = contractItem(
          row,
          {contracts, renewals, directory, today, drafts: false},
          t,
        )
        yield [name, position, unit, number || null, from && {date: from}, to && {date: to}, renewal?.label ?? null]
      }
    }
  }
  return {
    name: t('personnel.contract.many'),
    sheet: t('personnel.contract.many'),
    headings: [of('name'), of('position'), of('unit'), head('number'), head('from'), head('to'), head('renewal')],
    rows: rows(),
    count: null,
    eventOf: exportedBy(ability, filter.unit, directory),
  }
}
