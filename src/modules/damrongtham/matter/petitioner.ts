// The petitioner is the person who brought a matter. The name and contact details are stored encrypted.
import {blindIndex, type Keys, readJson, seal, unseal} from '#lib'
import {bareName, phonesIn, searchText} from '#thai'
import type {MatterTable, PetitionerTable} from './tables.ts'

export type Identity = Record<'name' | 'address' | 'phone' | 'email', string | null>

/**
 * The subject under which a petitioner's sealed files are stored, with the matter's ID. Only the page that reveals the
 * petitioner lists these files.
 */
export const petitionerSubject = 'Petitioner'

/** Whether the petitioner is confidential or anonymous, and so must not be identifiable to the matter's readers. */
export const isUnknown = ({petitionerKind}: Pick<MatterTable, 'petitionerKind'>): boolean =>
  petitionerKind === 'secret' || petitionerKind === 'unnamed'

const phoneIndexesOf = (row: PetitionerTable): string[] =>
  [row.phoneIndex, row.otherPhoneIndex].filter((index) => index !== null)

/**
 * Whether two petitioners have the same name and no conflicting phone numbers. Petitioners without a name never match.
 */
export const isSamePerson = (one: PetitionerTable, other: PetitionerTable): boolean =>
  one.nameIndex !== null &&
  one.nameIndex === other.nameIndex &&
  (one.phoneIndex === null ||
    other.phoneIndex === null ||
    phoneIndexesOf(one).some((index) => phoneIndexesOf(other).includes(index)))

const purposeOf = (matterId: string) => `petitioner ${matterId}`

/**
 * Builds the blind indexes of a petitioner's name and phone numbers, ignoring titles in the name and spacing in the
 * numbers.
 */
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

/**
 * Decrypts a petitioner's identity. Returns null if none was given, or if it was encrypted with a different key file.
 */
export function identityOf(keys: Keys, {matterId, identitySealed}: PetitionerTable): Identity | null {
  try {
    return identitySealed === null ? null : readJson<Identity>(unseal(keys, purposeOf(matterId), identitySealed))
  } catch {
    return null
  }
}

/**
 * The number of minutes for which addressed letters, sealed files and scans can be opened after the petitioner is
 * revealed.
 */
export const revealMinutes = 15

export const revealedSince = (now: string): string => new Date(Date.parse(now) - revealMinutes * 60_000).toISOString()
