export {judgedAppraisal} from './appraisal-judged.ts'
