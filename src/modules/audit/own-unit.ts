// The audit unit somebody works for. A province has one.
import {type Ability, type Action, can, canSome, type Reader, type Subject} from '#core'
import {forbidden, Refusal} from '#lib'
import {type AuditUnit, auditUnits} from './planning/auditor/auditor.store.ts'

/** Cached by ability: abilities are rebuilt whenever units change. */
const cache = new WeakMap<Ability, Map<string, AuditUnit[]>>()

/** The open audit units for which the reader may do this. */
export async function ownAuditUnits<S extends Subject>(
  db: Reader,
  ability: Ability,
  action: Action<S>,
  subject: S,
): Promise<AuditUnit[]> {
  const found = cache.get(ability) ?? new Map<string, AuditUnit[]>()
  cache.set(ability, found)
  const known = found.get(`${action} ${subject}`)
  if (known) return known
  const units = (canSome(ability, action, subject) ? await auditUnits(db) : []).filter((each) =>
    can(ability, action, subject, each),
  )
  found.set(`${action} ${subject}`, units)
  return units
}

/** The first of them. @throws Refusal forbidden if there is none */
export async function ownAuditUnit<S extends Subject>(
  db: Reader,
  ability: Ability,
  action: Action<S>,
  subject: S,
): Promise<AuditUnit> {
  const [unit] = await ownAuditUnits(db, ability, action, subject)
  if (unit) return unit
  if (!canSome(ability, action, subject)) throw forbidden('audit.problem.noUnit')
  const detail = canSome(ability, 'read', 'Unit') ? {remedy: {label: 'auditPaper.units', href: '/personnel/units'}} : {}
  const key = (await auditUnits(db)).length > 0 ? 'audit.problem.roleElsewhere' : 'auditPaper.problem.noAuditUnit'
  throw new Refusal('forbidden', {key}, [], detail)
}
