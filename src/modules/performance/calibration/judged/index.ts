export {appraisalRuleSubject} from './appraisal-judged.ts'
