// The contracts of government employees (พนักงานราชการ) by their last day. A renewal is prepared six months ahead.

import {addMonths, type Day} from '#thai'
import {choiceFilter, readFilters} from '#web/fields'
import type {OfficialListParams} from '../official/list/list.ts'
import {officialsPath} from '../official/official.ts'

export const contractsPath = `${officialsPath}/contracts`
export const contractImportPath = `${contractsPath}/import`

const monthsAhead = 6

/** Returns the cut-off date for renewals: contracts that end by this date need to be renewed now. */
export const getContractRenewalCutoff = (today: Day): Day => addMonths(today, monthsAhead)

/**
 * The tabs of the contract list. `due` has the contracts that have ended or end within six months, and `none` the
 * employees with no recorded contract. `all` has the rows of all three.
 */
export const contractTabs = ['due', 'later', 'none', 'all'] as const
export type ContractTab = (typeof contractTabs)[number]

type ContractFilter = {tab: ContractTab; unit: string}

export const readContractFilter = (query: OfficialListParams): ContractFilter => ({
  tab: readFilters(query, {tab: choiceFilter(contractTabs)}).tab ?? 'due',
  unit: (query.unit ?? '').slice(0, 26),
})
