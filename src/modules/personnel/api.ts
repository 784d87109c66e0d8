import type {Operation} from '#services/api'
import {listOfficials} from './official/list/list.api.ts'
import {officialOperations} from './official/official.api.ts'

export const operations: Operation[] = [listOfficials, ...officialOperations]
