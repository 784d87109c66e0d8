// The contracts of government employees (พนักงานราชการ) by their last day. A renewal is prepared six months ahead.
import {addMonths, type Day} from '#thai'
import type {Query} from '../official/list/list.ts'
import {officialsPath} from '../official/official.ts'

export const contractsPath = `${officialsPath}/contracts`

const monthsAhead = 6

/** Contracts that end by this day need a renewal now. */
export const foreseenUntil = (today: Day): Day => addMonths(today, monthsAhead)

/** `due`: ended, or ending within these months. `none`: no contract is recorded. */
export const contractTabs = ['due', 'later', 'none'] as const
export type ContractTab = (typeof contractTabs)[number]

type ContractFilter = {tab: ContractTab; unit: string}

export const readContractFilter = (query: Query): ContractFilter => ({
  tab: contractTabs.find((tab) => tab === query.tab) ?? 'due',
  unit: (query.unit ?? '').slice(0, 26),
})

export const fieldsOf = ({tab, unit}: ContractFilter, without = ''): [string, string][] =>
  Object.entries({tab: tab === 'due' ? '' : tab, unit}).filter(([name, value]) => value !== '' && name !== without)
