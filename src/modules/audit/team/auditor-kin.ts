// Relatives of an auditor who work at an agency. Kept only because independence requires it, and visible to few.
import {z} from 'zod'
import {choice, optionalText, requiredText, thaiDate} from '#web/fields'
import {auditorPath} from '../auditor/auditor.ts'

export const kinPath = (officialId: string): string => `${auditorPath(officialId)}/kin`

export const relations = ['spouse', 'parent', 'child', 'sibling', 'in-law', 'other'] as const

export const newKin = z.object({
  relation: choice(relations),
  name: requiredText(160),
  agencyId: requiredText(26),
  post: optionalText(160),
})

export const kinEnd = z.object({endedOn: thaiDate(), version: z.coerce.number().int().catch(0)})
