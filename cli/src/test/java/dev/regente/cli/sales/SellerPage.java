package dev.regente.cli.sales;

import dev.regente.page.Browser;

/** A page object for the seller's page in Portuguese. */
record SellerPage(Browser browser) {
    static final String ANA = "45678901234";
    static final String JOAO = "12345678901";
    static final String PEDRO = "34567890123";

    /** Whether a seller has logged in and can choose a store. */
    static final String OPEN = "location.pathname === '/sell' && !document.getElementById('work').hidden"
            + " && document.getElementById('store').options.length > 1";

    /** Logs in and chooses a store. */
    void logIn(String address, String cpf) {
        browser.open(address + "/sell");
        browser.awaitText("#login h1", "Entrar");
        enter(cpf);
    }

    /** Fills in the login that the page shows. */
    void enter(String cpf) {
        browser.replaceFieldText("#cpf", cpf);
        browser.replaceFieldText("#password", "demo");
        browser.click("#login-form button");
        browser.await(OPEN);
        chooseStore("martins-1");
    }

    void chooseStore(String id) {
        browser.executeScript(
                "const store = document.getElementById('store'); store.value = arguments[0];"
                        + "store.dispatchEvent(new Event('change', {bubbles: true}))",
                id);
    }

    /** Types a sale and clicks, without waiting for anything. */
    void sell(String amount, String note) {
        browser.executeScript(
                "document.getElementById('amount').value = arguments[0]; document.getElementById('note').value ="
                        + " arguments[1]; document.getElementById('record').click()",
                amount,
                note);
    }

    /** Makes all requests of the page fail, as without a network, until it is loaded again. */
    void cutNetwork() {
        browser.executeScript("window.fetch = () => Promise.reject(new TypeError('no network'))");
    }

    /** Stops the time after which the last sale can no longer be undone, until the page is loaded again. */
    void holdUndo() {
        browser.executeScript(
                "const set = setTimeout;"
                        + "window.setTimeout = (run, millis, ...more) => set(millis === 15000 ? () => {} : run, millis, ...more)");
    }

    /** Waits until no sale waits on this device. The list may show a sale before the page has its confirmation. */
    void awaitNoneWaiting() throws Exception {
        RealCluster.await("no sale waits on the device", () -> waiting() == 0);
    }

    /** Waits until the page has the list of sales, which is its last request after the first login. */
    void awaitList() {
        browser.await("performance.getEntriesByType('resource')"
                + ".some(each => each.name.includes('/api/sales?from=') && each.responseStatus === 200)");
    }

    /** The number of sales that wait on this device, of all persons. */
    long waiting() {
        return browser.evaluateLong("Object.keys(localStorage).filter(key => key.startsWith('regente.sale.')).length");
    }
}
