// Who brought a matter. His name and contact are stored encrypted.
import {blindIndex, type Keys, readJson, seal, unseal} from '#lib'
import {bareName, phonesIn, searchText} from '#thai'
import type {MatterTable, PetitionerTable} from './tables.ts'

export type Identity = Record<'name' | 'address' | 'phone' | 'email', string | null>

/** Of the files on the sealed side, by the id of their matter. No page lists them but that of a reveal. */
export const petitionerSubject = 'Petitioner'

/** Whether he must stay unknown to those who read the matter. */
export const isUnknown = ({petitionerKind}: Pick<MatterTable, 'petitionerKind'>): boolean =>
  petitionerKind === 'secret' || petitionerKind === 'unnamed'

const phoneIndexesOf = (row: PetitionerTable): string[] =>
  [row.phoneIndex, row.otherPhoneIndex].filter((index) => index !== null)

/** The same name, and no other telephone. Two who gave no name are two people. */
export const isSamePerson = (one: PetitionerTable, other: PetitionerTable): boolean =>
  one.nameIndex !== null &&
  one.nameIndex === other.nameIndex &&
  (one.phoneIndex === null ||
    other.phoneIndex === null ||
    phoneIndexesOf(one).some((index) => phoneIndexesOf(other).includes(index)))

const purposeOf = (matterId: string) => `petitioner ${matterId}`

/** The same for a name with or without its title, and for a number however it is spaced. */
export function indexesOf(keys: Keys, {name, phone}: Pick<Identity, 'name' | 'phone'>) {
  const index = (purpose: string, text: string) => (text === '' ? null : blindIndex(keys, purpose, text))
  const [first = '', second = ''] = phonesIn(phone ?? '')
  return {
    nameIndex: index('petitioner name', searchText(bareName(name ?? ''))),
    phoneIndex: index('petitioner phone', first),
    otherPhoneIndex: index('petitioner phone', second),
  }
}

export const noIdentity = {identitySealed: null, nameIndex: null, phoneIndex: null, otherPhoneIndex: null}

export const sealedIdentity = (keys: Keys, matterId: string, identity: Identity) => ({
  identitySealed: seal(keys, purposeOf(matterId), JSON.stringify(identity)),
  ...indexesOf(keys, identity),
})

/** Null when he gave none, or when the key file is no longer the one it was sealed with. */
export function identityOf(keys: Keys, {matterId, identitySealed}: PetitionerTable): Identity | null {
  try {
    return identitySealed === null ? null : readJson<Identity>(unseal(keys, purposeOf(matterId), identitySealed))
  } catch {
    return null
  }
}

/** The minutes after a reveal of the petitioner in which addressed letters, sealed files and scans can be opened. */
export const revealMinutes = 15

export const revealedSince = (now: string): string => new Date(Date.parse(now) - revealMinutes * 60_000).toISOString()
