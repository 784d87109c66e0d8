// All kinds of step, in the order in which the page of a docket offers them.
import {note} from './docket/note.ts'
import {groundsDecided} from './screening/grounds.ts'
import type {StepKind} from './step/step.ts'

export const kinds: readonly StepKind[] = [
  // taking in

  // screening
  groundsDecided,

  // fact-finding and inquiry

  // branches

  // resolution

  // penalty and appeal

  note,
]

export const kindOf = (name: string): StepKind | undefined => kinds.find(({kind}) => kind === name)
