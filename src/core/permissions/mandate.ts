// Defines mandates. A mandate lets someone decide on behalf of an office holder. The power is either delegated by an
// order, or held temporarily while the position is vacant or its holder is away.

/**
 * The positions whose holders can comment on or decide an approval request, from the most junior to the most senior.
 */
export const approverOffices = ['unit-head', 'head-of-office', 'deputy-governor', 'governor'] as const
export type Office = (typeof approverOffices)[number]

/**
 * The ways in which someone can exercise another office's authority. `delegated` (ปฏิบัติราชการแทน): an order delegates
 * certain decisions, within limits. `acting-for` (รักษาราชการแทน): the person stands in for a head who is absent or not
 * yet appointed. `acting-in` (รักษาการในตำแหน่ง): the person fills a vacant position (Civil Service Act s.68).
 */
export const mandateKinds = ['delegated', 'acting-for', 'acting-in'] as const
export type MandateKind = (typeof mandateKinds)[number]

export type Mandate = {
  id: string
  kind: MandateKind
  office: Office
  /** The position title of the mandate holder, as printed under their signature. */
  position: string
  /** The types of approval request that the mandate holder may sign, or null for all types. */
  matters: string[] | null
  /** The maximum amount that the mandate holder may approve, in satang, or null for no limit. */
  limit: number | null
  /**
   * The agencies whose approval requests the mandate holder may decide. The units that report to these agencies are
   * covered too.
   */
  agencyIds: string[]
}

/**
 * Builds a lookup key for `UnitsByScope` from a mandate and one agency that it covers. The entry under that key holds
 * the agency's units.
 */
export const mandateAgencyKey = ({id}: Mandate, agencyId: string): string => `${id} ${agencyId}`
