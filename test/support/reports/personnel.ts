import type {ExpectedReports} from './expected.ts'
import {expectedHeadReports} from './personnel-heads.ts'
import {expectedHrReports} from './personnel-hr.ts'
import {expectedStaffReports} from './personnel-staff.ts'

export const expectedReports: ExpectedReports = {...expectedStaffReports, ...expectedHrReports, ...expectedHeadReports}
