export {portalRoutes} from './portal.routes.ts'
export {
  addingForm,
  asSender,
  type Following,
  filesField,
  type Sender,
  type Sent,
  secretFiles,
  showsWriterField,
  strangersForm,
} from './portal.ts'
export {receivedNow} from './office-hours.ts'
export {drawSigns, isReceiptCode, newReceiptCode, receiptHash} from './receipt-code.ts'
