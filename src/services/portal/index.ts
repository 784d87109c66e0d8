export {portalRoutes} from './door.routes.ts'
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
} from './door.ts'
export {receivedNow} from './office-hours.ts'
export {drawSigns, isReceiptCode, newReceiptCode, receiptHash} from './receipt-code.ts'
