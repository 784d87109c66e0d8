// Relatives of an auditor who work at an agency. Kept only because independence requires it, and visible to few.
import {auditorPath} from '../../planning/auditor/auditor.ts'

export const auditorRelativesPath = (officialId: string): string => `${auditorPath(officialId)}/kin`

export const auditorKinshipTypes = ['spouse', 'parent', 'child', 'sibling', 'in-law', 'other'] as const
