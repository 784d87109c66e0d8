import type {JudgedSubject} from '../../platform/slice.ts'
import {docketAddress, docketSubject} from '../docket/docket.ts'
import {appeal, complaint, disciplinaryCase, grievance, penaltyOrder} from './subjects.ts'

export const judgedDockets: JudgedSubject[] = [complaint, disciplinaryCase, penaltyOrder, appeal, grievance].map(
  (subject) => ({subject, record: docketSubject, keeper: 'hr-head', facts: async () => [], mend: docketAddress}),
)
