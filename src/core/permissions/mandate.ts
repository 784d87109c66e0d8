// Authority to decide in another's place: delegated by an order, or acting for an office whose holder is missing or
// away.

/** Offices whose holders give opinions and decide, from the lowest to the highest. */
export const approverOffices = ['unit-head', 'head-of-office', 'deputy-governor', 'governor'] as const
export type Office = (typeof approverOffices)[number]

/**
 * `delegated` ปฏิบัติราชการแทน: by an order with its matters and limits; `acting-for` รักษาราชการแทน: for a head who is
 * absent or not appointed; `acting-in` รักษาการในตำแหน่ง: in a vacant position (Civil Service Act s.68).
 */
export const mandateKinds = ['delegated', 'acting-for', 'acting-in'] as const
export type MandateKind = (typeof mandateKinds)[number]

export type Mandate = {
  id: string
  kind: MandateKind
  office: Office
  /** The position title of the mandate holder, as printed under their signature. */
  position: string
  /** The kinds of approval request it covers; null for all. */
  matters: string[] | null
  /** The maximum amount that the mandate holder may approve, in satang, or null for no limit. */
  limit: number | null
  /** Units whose approval requests it covers, each including the units that report to it. */
  agencyIds: string[]
}

/** The key under which `UnitsByScope` holds the units of one of a mandate's agencies. */
export const mandateAgencyKey = ({id}: Mandate, agencyId: string): string => `${id} ${agencyId}`
