// Recovery when the key file is lost for good: the register stays, and a workbook restores the national ids.

export {adoptNewKeys} from './lost-keys.actions.ts'
