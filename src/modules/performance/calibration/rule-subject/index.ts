// Appraisal forms as facts for the rules.

export {appraisalRuleSubject} from './appraisal.rule-subject.ts'
