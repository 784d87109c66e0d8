import {modules} from '#app/modules.ts'
import {listRuleSubjects} from '#modules/compliance/rule-subject.ts'

/** All record types that the compliance rules evaluate. */
export const allRuleSubjects = listRuleSubjects(modules).map(({subject}) => subject)
