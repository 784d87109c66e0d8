import {modules} from '#app/modules.ts'
import {judgedOf} from '#modules/compliance/judged.ts'

/** All subjects that the rules judge. */
export const subjects = judgedOf(modules).map(({subject}) => subject)
