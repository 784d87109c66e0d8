import type {Operation} from '#services/api'
import {listDuties} from './duty.api.ts'

export const operations: Operation[] = [listDuties]
