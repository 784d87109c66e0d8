// All kinds of step, in the order in which the page of a docket offers them.

import {appealDecided, appealExtended, appealed} from './appeal/appeal.ts'
import {anew, penaltyCancelled} from './appeal/undoing.ts'
import {accusedDied, accusedLeft, accusedMoved} from './branch/accused.ts'
import {findingReceived, manifest, reviewAnswered, reviewAsked} from './branch/finding.ts'
import {added, told} from './complainant/told.ts'
import {takenOver} from './complaint/taken-over.ts'
import {amendingKinds} from './correction/amendment.ts'
import {note} from './docket/note.ts'
import {grievanceDecided, grievanceSent} from './grievance/grievance.ts'
import {inquiryKinds} from './inquiry/kinds.ts'
import {discharged} from './penalty/discharge.ts'
import {penaltyOrdered} from './penalty/penalty.ts'
import {payerTold, penaltyServed} from './penalty/receipt.ts'
import {closed, reportedUp, superiorAnswered} from './penalty/report.ts'
import {broughtBack, suspended, suspensionReviewed} from './penalty/suspension.ts'
import {postStated} from './power/post.ts'
import {committeeAnswered, resolved} from './resolution/resolved.ts'
import {sentToCommittee} from './resolution/sending.ts'
import {groundsDecided} from './screening/grounds.ts'
import {joined} from './screening/joined.ts'
import {screened} from './screening/screened.ts'
import {handOverReceived, sentOn} from './screening/sent-on.ts'
import type {StepKind} from './step/step.ts'

export const kinds: readonly StepKind[] = [
  // Intake of the complaint.
  takenOver,
  told,
  added,

  // Screening of the complaint.
  postStated,
  findingReceived,
  screened,
  joined,
  sentOn,
  handOverReceived,
  groundsDecided,

  // Preliminary investigation and disciplinary inquiry.
  ...inquiryKinds,

  // Special cases that depart from the usual procedure.
  manifest,
  reviewAsked,
  reviewAnswered,
  accusedMoved,
  accusedLeft,
  accusedDied,

  // Resolution by the sub-commission.
  sentToCommittee,
  committeeAnswered,
  resolved,

  // Penalty and appeal.
  penaltyOrdered,
  discharged,
  penaltyServed,
  payerTold,
  penaltyCancelled,
  anew,
  broughtBack,
  reportedUp,
  superiorAnswered,
  appealed,
  appealDecided,
  appealExtended,
  suspended,
  suspensionReviewed,
  grievanceDecided,
  grievanceSent,
  closed,

  note,
  ...amendingKinds((name) => kindOf(name)),
]

export const kindOf = (name: string): StepKind | undefined => kinds.find(({kind}) => kind === name)
