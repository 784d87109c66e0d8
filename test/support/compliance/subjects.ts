import {modules} from '#app/modules.ts'
import {ruleSubjectsOf} from '#modules/compliance/rule-subject.ts'

/** All record types that the compliance rules evaluate. */
export const subjects = ruleSubjectsOf(modules).map(({subject}) => subject)
