// Orders of discipline. They are drafted and signed in a secret docket, and enter the register only when issued.

export {correctDisciplinaryOrderSigner, recordDisciplinaryOrder, revertDisciplinaryOrder} from './discipline.actions.ts'
export {findPayingOffice, listAbsenteesWithoutCase, planDisciplinaryOrderEffects} from './discipline.store.ts'
export {type DisciplinaryOrderInput, type DisciplinePlan, describeSalaryDeduction} from './discipline.ts'
