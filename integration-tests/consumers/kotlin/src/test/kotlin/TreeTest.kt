import consumers.inventory.Device
import consumers.inventory.Inventory
import io.revtree.ConfigRoot
import io.revtree.store.KvStores
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

class TreeTest {

    @Test
    fun `what was committed is read`() {
        KvStores.open("memory:kotlin").use { store ->
            ConfigRoot.open(store, Inventory.getDefaultInstance()).use { root ->
                root.transact { tx ->
                    tx.add("/devices", Device.newBuilder().setId("olt-01").setSite("Faro").build())
                }
                assertEquals("Faro", root.get("/devices/olt-01", Device::class.java).site)
            }
        }
    }
}
