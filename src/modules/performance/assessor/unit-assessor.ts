// Who assesses the people of a unit whose head holds no directing post, such as the leader of a group.
import {appraisalsPath} from '../round/round.ts'

export const assessorsPath = `${appraisalsPath}/assessors`
export const unitAssessorSubject = 'UnitAssessor'
