import type {List} from '#services/lists'
import {disposalList} from './disposal.list.ts'
import {legalHoldList} from './hold.list.ts'
import {retentionPeriodList} from './period.list.ts'

export const lists: List[] = [retentionPeriodList, disposalList, legalHoldList]
