// Collects a person's responsibilities from all modules, so that they can be handed over to a successor.
export type {
  Responsibility,
  ResponsibilityHolder,
  ResponsibilityKind,
  ResponsibilityTransfer,
  TransferNotInEffectReason,
} from './responsibility.ts'
export {readUnitStatus, type UnitStatus} from './unit-status.ts'
