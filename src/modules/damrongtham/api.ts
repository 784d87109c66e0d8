import type {Operation} from '#services/api'
import {entryOperations} from './entry/entry.api.ts'
import {importOperations} from './imports.api.ts'
import {listMatters} from './list/list.api.ts'
import {readMatter} from './matter/matter.api.ts'

export const operations: Operation[] = [listMatters, readMatter, ...entryOperations, ...importOperations]
