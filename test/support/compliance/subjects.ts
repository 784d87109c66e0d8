import {modules} from '#app/modules.ts'
import {ruleSubjectsOf} from '#modules/compliance/rule-subject.ts'

/** All subjects that the rules judge. */
export const subjects = ruleSubjectsOf(modules).map(({subject}) => subject)
