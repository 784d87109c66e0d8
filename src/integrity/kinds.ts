// All kinds of step, in the order in which the page of a docket offers them.
import {accusedDied, accusedLeft, accusedMoved} from './branch/accused.ts'
import {findingReceived, reviewAnswered, reviewAsked} from './branch/finding.ts'
import {manifest} from './branch/manifest.ts'
import {added, told} from './complainant/told.ts'
import {takenOver} from './complaint/taken-over.ts'
import {note} from './docket/note.ts'
import {inquiryKinds} from './inquiry/kinds.ts'
import {postStated} from './power/post.ts'
import {groundsDecided} from './screening/grounds.ts'
import {joined} from './screening/joined.ts'
import {screened} from './screening/screened.ts'
import {handOverReceived, sentOn} from './screening/sent-on.ts'
import type {StepKind} from './step/step.ts'

export const kinds: readonly StepKind[] = [
  // taking in
  takenOver,
  told,
  added,

  // screening
  postStated,
  findingReceived,
  screened,
  joined,
  sentOn,
  handOverReceived,
  groundsDecided,

  // fact-finding and inquiry
  ...inquiryKinds,

  // branches
  manifest,
  reviewAsked,
  reviewAnswered,
  accusedMoved,
  accusedLeft,
  accusedDied,

  // resolution

  // penalty and appeal

  note,
]

export const kindOf = (name: string): StepKind | undefined => kinds.find(({kind}) => kind === name)
