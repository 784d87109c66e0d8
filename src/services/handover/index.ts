// What rests with a person in every module, so that it can pass to a successor.
export type {Holder, Passing, Responsibility, ResponsibilityKind, Setback} from './responsibility.ts'
export {readUnitStatus, type UnitStatus} from './unit-status.ts'
