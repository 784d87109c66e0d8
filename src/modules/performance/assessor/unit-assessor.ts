// A unit assessor appraises the staff of a unit whose head holds no managerial position, such as a group leader.
import {appraisalsPath} from '../round/round.ts'

export const unitAssessorsPath = `${appraisalsPath}/assessors`
export const unitAssessorSubject = 'UnitAssessor'
