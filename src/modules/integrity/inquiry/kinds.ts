import type {StepKind} from '../step/step.ts'
import {inquiryOrdered, membersChanged} from './appointing.ts'
import {charged, chargeServed, heard} from './charge.ts'
import {evidence} from './evidence.ts'
import {factFindingOrdered, factFindingReported} from './fact-finding.ts'
import {chairInformed, orderServed} from './informing.ts'
import {delayReported, extended, naccTold} from './letters.ts'
import {meeting} from './meeting.ts'
import {memberOut, objection, objectionAnswered, objectionDecided} from './objection.ts'
import {inquiryReported} from './report.ts'
import {inquiryResumed} from './resumed.ts'
import {statement} from './statement.ts'

export const inquiryKinds: readonly StepKind[] = [
  factFindingOrdered,
  factFindingReported,
  inquiryOrdered,
  membersChanged,
  chairInformed,
  orderServed,
  naccTold,
  objection,
  objectionAnswered,
  objectionDecided,
  memberOut,
  meeting,
  statement,
  evidence,
  charged,
  chargeServed,
  heard,
  inquiryReported,
  inquiryResumed,
  extended,
  delayReported,
]
