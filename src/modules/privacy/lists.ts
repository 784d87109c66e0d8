import type {List} from '#services/lists'
import {processingActivityList} from './activity/activity.list.ts'
import {breachList} from './breach/breach.list.ts'
import {dataRequestList} from './request/request.list.ts'

export const lists: List[] = [processingActivityList, dataRequestList, breachList]
