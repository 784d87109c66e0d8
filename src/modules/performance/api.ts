import type {Operation} from '#services/api'
import {agreementOperations} from './agreement/agreement.api.ts'
import {importOperations} from './imports.api.ts'
import {reportOperations} from './report/report.api.ts'

export const operations: Operation[] = [...agreementOperations, ...reportOperations, ...importOperations]
