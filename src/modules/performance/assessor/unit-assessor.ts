import {appraisalsPath} from '../round/round.ts'

export const assessorsPath = `${appraisalsPath}/assessors`
export const unitAssessorSubject = 'UnitAssessor'
