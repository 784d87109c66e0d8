// Notes that an assessor writes for himself while he assesses.
import {assessmentPath} from '../assessment/assessment.ts'

export const noteSubject = 'AssessorNote'
export const assessorNotesPath = (assessmentId: string): string => `${assessmentPath(assessmentId)}/notes`
