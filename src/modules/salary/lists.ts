import type {List} from '#services/lists'
import {salaryIncreaseList} from './line/line.list.ts'
import {salaryRoundList} from './round/round.list.ts'
import {salaryTableList} from './table/salary-table.list.ts'

export const lists: List[] = [salaryRoundList, salaryIncreaseList, salaryTableList]
