import type {ExpectedReports} from './expected.ts'
import {expectedHrReports} from './personnel-hr.ts'

export const expectedReports: ExpectedReports = {...expectedHrReports}
