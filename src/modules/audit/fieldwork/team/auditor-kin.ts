// An auditor's relatives who work at an agency. This data is stored only to check the auditor's independence, and few
// users can see it.
import {auditorPath} from '../../planning/auditor/auditor.ts'

export const auditorRelativesPath = (officialId: string): string => `${auditorPath(officialId)}/kin`

export const auditorKinshipTypes = ['spouse', 'parent', 'child', 'sibling', 'in-law', 'other'] as const
